// An application of Spring Boot in Kotlin, built by Gradle.
plugins {
    kotlin("jvm") version "2.4.21"
}

repositories {
    maven { url = uri(property("slipwayRepository")!!) }
    mavenCentral()
}

dependencies {
    implementation(platform("org.springframework.boot:spring-boot-dependencies:4.0.0"))
    implementation("org.springframework.boot:spring-boot-starter-kafka")
    implementation(kotlin("reflect"))
    testImplementation(platform("dev.slipway:slipway-bom:${property("slipwayVersion")}"))
    testImplementation("dev.slipway:slipway-starter-spring-boot")
    testImplementation("org.springframework.boot:spring-boot-starter-test")
    testRuntimeOnly("dev.slipway:slipway-page")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

tasks.test {
    useJUnitPlatform()
    systemProperties(providers.systemPropertiesPrefixedBy("slipway.").get())
    testLogging.showStandardStreams = true
    testLogging.setExceptionFormat("full")
}
